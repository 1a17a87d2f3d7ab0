export { ChartSpanPicker, useChartTime } from './NodeCharts.tsx'
