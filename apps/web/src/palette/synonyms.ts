import { searchWords } from './messages/index.ts'

export const synonymsOf = (id: string): string[] =>
  Object.values(searchWords).flatMap(({ synonyms }) => synonyms[id.replace(/^node-/, '')]?.split(' ') ?? [])
