/** A formatted number and its unit, kept separate because the unit is set in smaller type. */
export type Quantity = { value: string; unit: string }

const sizes = ['B', 'KiB', 'MiB', 'GiB', 'TiB', 'PiB']

/** Formats a number to three significant digits without trailing zeros: 762, 94.4, 6.9, 0. */
export function toThreeDigits(value: number): string {
  if (value === 0) return '0'
  const digits = Math.max(0, 2 - Math.floor(Math.log10(Math.abs(value))))
  const rounded = value.toFixed(Math.min(digits, 2))
  return rounded.includes('.') ? rounded.replace(/\.?0+$/, '') : rounded
}

/** Bytes in units of 1024. */
export function sizeQuantity(bytes: number): Quantity {
  let value = bytes
  let step = 0
  // 999.5 is shown as 1000, so the next unit begins there and not at 1024.
  while (Math.abs(value) >= 999.5 && step < sizes.length - 1) {
    value /= 1024
    step += 1
  }
  return { value: toThreeDigits(value), unit: sizes[step] ?? 'B' }
}

export const formatSize = (bytes: number): string => formatQuantity(sizeQuantity(bytes))

export function rateQuantity(bytesPerSecond: number): Quantity {
  const { value, unit } = sizeQuantity(bytesPerSecond)
  return { value, unit: `${unit}/s` }
}

/** Formats a fraction 0..1 as a whole percentage. A non-zero value never shows as 0, and one below 1 never as 100. */
export function percentQuantity(fraction: number): Quantity {
  const percent = fraction * 100
  const value = percent > 0 && percent < 1 ? '<1' : percent > 99 && percent < 100 ? '99' : String(Math.round(percent))
  return { value, unit: '%' }
}

export const formatPercent = (fraction: number): string => formatQuantity(percentQuantity(fraction))

/** Thousands as 5,003 in both languages. */
export const formatCount = (count: number): string => count.toLocaleString('en-US')

export const formatQuantity = ({ value, unit }: Quantity): string => `${value}\u00a0${unit}`
