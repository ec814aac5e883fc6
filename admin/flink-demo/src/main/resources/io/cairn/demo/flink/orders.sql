CREATE TEMPORARY FUNCTION witness AS 'io.cairn.demo.flink.Witness';

CREATE TABLE orders (
  id BIGINT,
  shop AS MOD(id, 10),
  amount AS MOD(id * id, 97),
  ts AS TO_TIMESTAMP_LTZ(id, 3),
  WATERMARK FOR ts AS ts
) WITH ('connector' = 'demo-orders', 'orders' = '${orders}', 'signals' = '${directory}');

CREATE TABLE revenue (orders BIGINT, shop INT, window_start TIMESTAMP(3), total BIGINT) WITH (
  'connector' = 'filesystem', 'path' = '${directory}/output', 'format' = 'csv',
  'sink.rolling-policy.rollover-interval' = '100 ms', 'sink.rolling-policy.check-interval' = '100 ms'
);

CREATE TEMPORARY VIEW witnessed AS SELECT * FROM orders WHERE witness('${directory}');

INSERT INTO revenue
SELECT COUNT(*), shop, window_start, SUM(amount)
FROM TUMBLE(TABLE witnessed, DESCRIPTOR(ts), INTERVAL '0.1' SECOND)
GROUP BY shop, window_start, window_end;
