# Cairn on a Java runtime: coordinator, agent and command line in one image.
#
#   deploy/docker/build [--slim] [BASE_IMAGE]
#
# The base image needs a JRE 17 or later, bash and coreutils; nothing is fetched while building.
ARG BASE_IMAGE=eclipse-temurin:17-jre
FROM ${BASE_IMAGE}

# ADD unpacks the archive. The build script gives the archive this name.
ADD cairn.tar /opt/
COPY healthcheck /opt/cairn/bin/healthcheck
# The class data archive shortens the start of a process. The slim image saves its 90 MB instead.
ARG PREPARE=true
# A volume that is mounted at an empty /var/lib/cairn takes its owner from here.
RUN groupadd --gid 10001 cairn \
    && useradd --uid 10001 --gid cairn --home-dir /var/lib/cairn --no-create-home cairn \
    && mkdir -p /var/lib/cairn /etc/cairn \
    && chown cairn:cairn /var/lib/cairn \
    && chmod 0755 /opt/cairn/bin/healthcheck \
    && if $PREPARE; then /opt/cairn/bin/cairn prepare; fi

# Without a locale, Java would print question marks for all characters beyond ASCII.
ENV PATH=/opt/cairn/bin:$PATH LANG=C.UTF-8
USER 10001:10001
WORKDIR /var/lib/cairn
VOLUME /var/lib/cairn
# These are the ports for Raft, agent sessions, the admin API with the dashboard, and the agents'
# data.
EXPOSE 7101 7201 7301 7401

HEALTHCHECK --interval=5s --timeout=3s --start-period=60s --retries=3 CMD ["/opt/cairn/bin/healthcheck"]
# bin/cairn becomes the JVM, so SIGTERM reaches it, and it stops cleanly.
STOPSIGNAL SIGTERM
ENTRYPOINT ["/opt/cairn/bin/cairn"]
CMD ["--help"]
