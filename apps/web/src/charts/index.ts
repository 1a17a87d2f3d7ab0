export { Chart, ChartGrid } from './Chart.tsx'
export type { ChartEvent } from './ChartMarks.tsx'
export { type Reading, type Span, spans, toSpan, toTable } from './series.ts'
export { useBackupEvents } from './use-events.ts'
