import { expect, test } from 'vitest'
import { en } from '../messages/en.ts'
import { outcomes } from '../messages/en/outcomes.ts'

const messages: Record<string, string> = en.runs
const parametersOf = (text: string) => [...text.matchAll(/\{\{(\w+)/g)].map(([, name]) => name)

test('an outcome only uses parameters that its title has', () => {
  const missing = Object.entries(outcomes).flatMap(([key, text]) => {
    const title = key.replace(/^done\.|_(one|other)$/g, '')
    const titleText = messages[title] ?? messages[`${title}_other`] ?? (title.includes('.') ? '' : '{{name}}')
    return parametersOf(text).flatMap((name) => (parametersOf(titleText).includes(name) ? [] : `${key}: ${name}`))
  })
  expect(missing).toEqual([])
})
