import { en as rules } from '@steward/diagnostics/messages/en'
import { type StringTree, pluralParameter } from '@steward/messages'
import { en as runs } from '@steward/runbooks/messages/en'
import { expect, test } from 'vitest'
import { channel } from './en/channel.ts'
import { history } from './en/history.ts'
import { pages } from './en/pages.ts'
import { quorum } from './en/quorum.ts'
import { run } from './en/run.ts'
import { en } from './en/startup.ts'
import { versions } from './en/versions.ts'

const texts: StringTree = { ...en, ...pages, channel, history, quorum, run, versions, ...rules, ...runs }

/** Between a value and a word that ends in "s", these show that the value is a name: "{{node}} is", "{{name}} as". */
const afterNames = new Set(
  `accepts afterwards already and answers are as becomes cannot changes contains counts differs disappears does drops exists
  expires for gets has have hangs holds in is its keeps lacks left less loses may ms needs now on or reaches receives removes
  runs signs starts stays still stops that to unless until uses was with
  agrees allows also belongs boots coordinates fails limits matches resolves restarts works`.split(/\s+/),
)

/** Strings that are only used for a count above one. */
const several = new Set([
  'overview:mapPacked',
  'node:packagesAll',
  'quorum:linksMany',
  'quorum:lowered',
  'quorum:qdevice-addEven',
  'quorum:qdevice-removeWhy',
  'quorum:versionsSome',
  'rules:qdevice-with-odd-nodes.detail',
  'rules:sockets-many.says',
  'rules:vcpus-over-node.says',
  'runs:space.all-snapshots',
  'runs:config.too-many-cores',
  'runs:firewall.name-rule',
  'runs:firewall.too-many',
  'runs:rule.guests',
  'runs:rule.secret',
  'runs:rule.text',
  'runs:wanted.long',
])

/** Strings with two counted nouns, of which only one can be singular. */
const withTwo = new Set([
  'guest:cpuSockets',
  'rules:even-votes-without-qdevice.detail',
  'rules:node-cores-overcommitted.says',
  'rules:node-cores-overcommitted.detail',
])

/** The parameters that count a noun: `count` in "{{count}} running guests". */
const countedIn = (text: string) =>
  [...text.matchAll(/\{\{(\w+)(?:, number)?\}\} (?:([\w-]+) )?([A-Za-z]+s)\b/g)]
    .filter(([, , between = '', noun = '']) => !afterNames.has(between) && !afterNames.has(noun))
    .map(([, name = '']) => name)

test('what is counted has a form for one: "1 guest", not "1 guests"', () => {
  const all = Object.entries(texts)
    // Skip the guides: their steps are full of commands, and their values are names.
    .filter(([area]) => area !== 'guides')
    .flatMap(([area, words]) =>
      Object.entries(words).map(([key, text]) => ({ id: `${area}:${key}`, words, key, text })),
    )
    .filter(({ key, text }) => !key.endsWith('_one') && countedIn(text).length > 0)
  const without = all.filter(({ words, key }) => !(`${key.replace(/_other$/, '')}_one` in words))
  expect(all.length).toBeGreaterThan(200)
  // Add the same text for one, with "_one" at the end of its key; or, if this is no counted noun, the word to `afterNames`.
  expect(without.filter(({ id }) => !several.has(id)).map(({ id, text }) => `${id}: ${text}`)).toEqual([])
  // A singular form covers only one count, so a string with two must be split.
  const twice = all.filter(({ id, text }) => countedIn(text).length > 1 && !several.has(id))
  expect(new Set(twice.map(({ id }) => id))).toEqual(withTwo)
  expect([...several].filter((id) => !without.some((row) => row.id === id))).toEqual([])
})

test('each singular is selected by the parameter that counts its noun', () => {
  const wrong = Object.entries(texts).flatMap(([area, strings]) =>
    Object.entries(strings).flatMap(([key, singular]) => {
      if (!key.endsWith('_one')) return []
      const base = key.replace(/_one$/, '')
      const counted = countedIn(strings[`${base}_other`] ?? strings[base] ?? '')
      return counted.length === 0 || counted.includes(pluralParameter(singular)) ? [] : [`${area}:${key}`]
    }),
  )
  // To fix a failure, write the parameter as `{{name, plural}}` in the singular. These two are selected by `count`:
  // `all` is that number with its digits grouped, and `total` is never 1.
  expect(wrong.toSorted()).toEqual(['guests:groupCount_one', 'runs:expected.side_one'])
})
