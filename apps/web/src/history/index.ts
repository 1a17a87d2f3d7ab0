export { HistorySection } from './HistorySection.tsx'
export { ProblemLine } from './ProblemLine.tsx'
export { describeHistoryEvent } from './describe-event.ts'
