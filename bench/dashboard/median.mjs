/** @param {number[]} values */
export function median(values) {
  const sorted = [...values].sort((a, b) => a - b);
  const middle = (sorted.length - 1) / 2;
  const [low = NaN, high = low] = sorted.slice(
    Math.floor(middle),
    Math.ceil(middle) + 1,
  );
  return (low + high) / 2;
}
