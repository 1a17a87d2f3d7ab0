import { expect, test } from 'vitest'
import { createSourcesOf } from './sources.ts'

const url = 'http://192.0.2.5/'

test.each([
  ['is still in the notes', url, {}, url],
  ['was removed from them', '', {}, null],
  ['awaits approval', url, { pageCheck: { state: 'needs-approval' } }, null],
])(
  'before the notes are polled, a confirmed link that %s is checked only if it is valid',
  (_, notes, row, expected) => {
    const cluster = {
      clusterView: () => ({ view: { rows: () => [{ vmid: 101, webPage: null, ...row }] } }),
      webPages: { confirmed: () => url },
    }
    const sources = createSourcesOf({ forRun: () => ({}) } as never)(cluster as never, {
      id: null,
      user: 'root@pam',
      actor: { kind: 'user' },
    })
    expect(sources.webPage(101, notes)).toBe(expected)
  },
)
