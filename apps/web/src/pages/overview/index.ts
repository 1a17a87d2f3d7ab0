export { type AnswerWords, sayBackups, sayUpdates } from './answer-words.ts'
export { type Headline, headlineOf } from './headline.ts'
export { sayHeadline } from './lead.ts'
export { RecentList } from './Lately.tsx'
