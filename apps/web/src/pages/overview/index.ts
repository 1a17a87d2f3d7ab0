export { type SummaryText, summarizeBackups, summarizeUpdates } from './answer-words.ts'
export { type Headline, headlineOf } from './headline.ts'
export { formatHeadline } from './lead.ts'
export { RecentEventList } from './Lately.tsx'
