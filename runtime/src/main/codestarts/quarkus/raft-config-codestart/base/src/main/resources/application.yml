shop:
  discount-percent: 0
