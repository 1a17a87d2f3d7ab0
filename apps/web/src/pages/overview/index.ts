export { type SummaryText, summarizeBackups, summarizeUpdates } from './summary-texts.ts'
export { type Headline, headlineOf } from './headline.ts'
export { formatHeadline } from './headline-text.ts'
export { RecentEventList } from './RecentEvents.tsx'
