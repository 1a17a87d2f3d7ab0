export { ChartSpanPicker, useChartTime } from './NodeCharts.tsx'
export { canStartElsewhere, isHaManaged } from './lost-guest.ts'
