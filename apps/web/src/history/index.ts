export { HistorySection } from './HistorySection.tsx'
export { describeHistoryEvent } from './describe-event.ts'
