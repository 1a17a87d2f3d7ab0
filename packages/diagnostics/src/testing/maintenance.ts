import type { Certificate, Repositories, Subscription } from '../engine/rule-input.ts'
import { keyedTestReadings, node, testReading } from './inputs.ts'

export const certificateInputs = (list: readonly Certificate[], names = ['alder']) => ({
  nodes: testReading(names.map((name) => node(name))),
  nodeCertificates: keyedTestReadings(Object.fromEntries(names.map((name) => [name, list]))),
})

type Entry = { component: string; suite?: string; enabled?: number; uri?: string }
/** The reply of /apt/repositories for these entries, all in one file. */
export const repositories = (
  entries: readonly Entry[],
  standard: Readonly<Record<string, number | undefined>> = {},
  more: Partial<Repositories> = {},
): Repositories => ({
  errors: [],
  infos: [],
  files: [
    {
      path: '/etc/apt/sources.list.d/test.sources',
      repositories: entries.map(({ component, suite = 'trixie', enabled = 1, uri = 'http://example.invalid/' }) => ({
        Enabled: enabled,
        Types: ['deb'],
        URIs: [uri],
        Suites: [suite],
        Components: component.split(' '),
      })),
    },
  ],
  'standard-repos': Object.entries(standard).map(([handle, status]) => ({ handle, name: handle, status })),
  ...more,
})

export const repositoryInputs = (value: Repositories, subscription?: Subscription) => ({
  nodes: testReading([node('alder')]),
  nodeRepositories: keyedTestReadings({ alder: value }),
  nodeSubscription: keyedTestReadings<Subscription>(subscription ? { alder: subscription } : {}),
})
