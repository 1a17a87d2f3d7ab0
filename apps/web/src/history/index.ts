export { HistorySection } from './HistorySection.tsx'
export { ProblemLine } from './ProblemLine.tsx'
export { sayChange } from './say-change.ts'
