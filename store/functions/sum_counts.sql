create or replace aggregate postrider.sum_counts(bigint[]) (
  sfunc = postrider.add_counts, stype = bigint[], initcond = '{}');
