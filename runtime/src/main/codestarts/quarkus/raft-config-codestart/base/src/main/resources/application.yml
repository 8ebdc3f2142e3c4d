quarkus:
  raft-config:
    live: safe
shop:
  discount-percent: 0
