export { canStartElsewhere, isHaManaged } from './lost-guest.ts'
export { ChartSpanPicker, useChartTime } from './usage/chart-span.tsx'
