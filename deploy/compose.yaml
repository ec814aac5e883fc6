# A highly available cluster to try: 3 coordinators, 2 agents, HDFS with one DataNode.
#
#   deploy/docker/build [BASE_IMAGE]
#   docker compose -f deploy/compose.yaml up -d          (or docker-compose)
#
# deploy/README.md explains how to use this file. The addresses are fixed, because a JVM caches a
# failed lookup of a stopped container's name. The names have no underscores, because Java rejects
# them in host names.
#
# Cairn's ports use TLS and require authentication. HDFS does neither, and can be reached only from
# this network. The container cairn-keys creates the certificates and the token once.
x-cairn: &cairn
  image: ${CAIRN_IMAGE:-cairn:latest}
  stop_grace_period: 30s
  restart: "no"
  # Cairn starts once HDFS is writable, so that the first job can use it. Cairn is stopped before
  # HDFS, so that the last uploads succeed.
  depends_on:
    namenode: {condition: service_healthy}
    datanode: {condition: service_started}
    keys: {condition: service_completed_successfully}

# These settings let the CLI work in the coordinators' containers without options.
x-coordinators: &coordinators
  CAIRN_COORDINATORS: "172.30.77.11:7301,172.30.77.12:7301,172.30.77.13:7301"
  CAIRN_AUTHORITIES: /var/lib/cairn/keys/authorities.pem
  CAIRN_TOKEN_FILE: /var/lib/cairn/keys/admin.token
  CAIRN_HEALTH_TLS: "true"

# Agents are also stopped before the coordinators, because the coordinators must confirm the last
# uploads.
x-before-agents: &before-agents
  namenode: {condition: service_healthy}
  datanode: {condition: service_started}
  keys: {condition: service_completed_successfully}
  c1: {condition: service_started}
  c2: {condition: service_started}
  c3: {condition: service_started}

services:
  keys:
    <<: *cairn
    container_name: cairn-keys
    user: "0:0" # it makes files for the others' user
    entrypoint: ["/etc/cairn/keys"]
    depends_on: {}
    network_mode: none
    healthcheck: {disable: true}
    volumes:
      - ./compose:/etc/cairn:ro
      - authority:/keys/authority
      - c1:/keys/c1
      - c2:/keys/c2
      - c3:/keys/c3
      - a1:/keys/a1
      - a2:/keys/a2
  namenode:
    <<: *cairn
    container_name: cairn-namenode
    entrypoint: ["/etc/cairn/hdfs", "namenode"]
    depends_on: {}
    healthcheck:
      test: ["CMD", "/etc/cairn/hdfs", "healthy"]
      interval: 2s
      start_period: 300s # a busy machine takes minutes
    networks: {cairn: {ipv4_address: 172.30.77.31}}
    volumes: ["./compose:/etc/cairn:ro", "namenode:/var/lib/cairn"]
  datanode:
    <<: *cairn
    container_name: cairn-datanode
    entrypoint: ["/etc/cairn/hdfs", "datanode"]
    depends_on: {}
    environment: {CAIRN_HEALTH_HOST: 172.30.77.32, CAIRN_HEALTH_PORT: "9866"}
    networks: {cairn: {ipv4_address: 172.30.77.32}}
    volumes: ["./compose:/etc/cairn:ro", "datanode:/var/lib/cairn"]

  c1:
    <<: *cairn
    container_name: cairn-c1
    command: ["coordinator", "--config", "/etc/cairn/c1.yaml"]
    environment: *coordinators
    networks: {cairn: {ipv4_address: 172.30.77.11}}
    ports: ["127.0.0.1:7301:7301"]
    volumes: ["./compose:/etc/cairn:ro", "c1:/var/lib/cairn"]
  c2:
    <<: *cairn
    container_name: cairn-c2
    command: ["coordinator", "--config", "/etc/cairn/c2.yaml"]
    environment: *coordinators
    networks: {cairn: {ipv4_address: 172.30.77.12}}
    ports: ["127.0.0.1:7302:7301"]
    volumes: ["./compose:/etc/cairn:ro", "c2:/var/lib/cairn"]
  c3:
    <<: *cairn
    container_name: cairn-c3
    command: ["coordinator", "--config", "/etc/cairn/c3.yaml"]
    environment: *coordinators
    networks: {cairn: {ipv4_address: 172.30.77.13}}
    ports: ["127.0.0.1:7303:7301"]
    volumes: ["./compose:/etc/cairn:ro", "c3:/var/lib/cairn"]

  a1:
    <<: *cairn
    container_name: cairn-a1
    command: ["agent", "--config", "/etc/cairn/a1.yaml"]
    depends_on: *before-agents
    environment: {CAIRN_HEALTH_HOST: 172.30.77.21, CAIRN_HEALTH_PORT: "7401"}
    networks: {cairn: {ipv4_address: 172.30.77.21}}
    volumes: ["./compose:/etc/cairn:ro", "a1:/var/lib/cairn"]
  a2:
    <<: *cairn
    container_name: cairn-a2
    command: ["agent", "--config", "/etc/cairn/a2.yaml"]
    depends_on: *before-agents
    environment: {CAIRN_HEALTH_HOST: 172.30.77.22, CAIRN_HEALTH_PORT: "7401"}
    networks: {cairn: {ipv4_address: 172.30.77.22}}
    volumes: ["./compose:/etc/cairn:ro", "a2:/var/lib/cairn"]

networks:
  cairn:
    name: cairn
    ipam:
      config: [{subnet: 172.30.77.0/24}]

volumes: {authority: {}, namenode: {}, datanode: {}, c1: {}, c2: {}, c3: {}, a1: {}, a2: {}}
