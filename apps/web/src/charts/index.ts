export { Chart, type ChartCursor, ChartCursorContext, ChartGrid } from './Chart.tsx'
export type { ChartEvent } from './ChartMarks.tsx'
export { type ChartPoint, type ChartSpan, chartSpans, endWithValue, parseChartSpan, toChartTable } from './series.ts'
export { useBackupEvents } from './use-events.ts'
