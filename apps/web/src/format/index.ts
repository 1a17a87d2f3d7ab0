export { fromDateField, browserTimeZone, toDateField } from './date-field.ts'
export {
  formatCount,
  formatPercent,
  formatSize,
  formatQuantity,
  percentQuantity,
  rateQuantity,
  sizeQuantity,
} from './numbers.ts'
export { daysBetween, formatAge, formatClock, formatDay, formatDuration, formatDateTime } from './times.ts'
