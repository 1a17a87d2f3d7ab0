export { SpanPick, useChartTime } from './NodeCharts.tsx'
