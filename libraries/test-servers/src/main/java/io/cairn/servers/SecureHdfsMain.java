package io.cairn.servers;

import io.cairn.process.ParentWatch;
import java.io.File;
import org.apache.hadoop.conf.Configuration;
import org.apache.hadoop.fs.Path;
import org.apache.hadoop.fs.permission.FsPermission;
import org.apache.hadoop.hdfs.MiniDFSCluster;
import org.apache.hadoop.security.UserGroupInformation;

/**
 * The main class of the HDFS process that {@link SecureHdfs} starts. It runs a NameNode and a
 * DataNode that require Kerberos. The arguments are the data directory and the configuration file.
 */
final class SecureHdfsMain {
  private SecureHdfsMain() {}

  public static void main(String[] args) throws Exception {
    ParentWatch.startIfEnabled();
    Configuration conf = new Configuration();
    conf.addResource(new Path(new File(args[1]).toURI()));
    UserGroupInformation.setConfiguration(conf);
    MiniDFSCluster cluster =
        new MiniDFSCluster.Builder(conf, new File(args[0])).numDataNodes(1).build();
    cluster.waitActive();
    cluster.getFileSystem().setPermission(new Path("/"), FsPermission.valueOf("-rwxrwxrwx"));
    ServerProcess.ready(cluster.getURI().toString());
  }
}
