export { PastSection } from './PastSection.tsx'
export { ProblemLine } from './ProblemLine.tsx'
export { sayChange } from './say-change.ts'
