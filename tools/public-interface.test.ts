import { expect, test } from 'vitest'
import { listEndpoints } from '@steward/contracts/schemas'
import { findRunbook } from '@steward/runbooks'
import { assertKnownFields } from '../apps/bff/src/changes/runs/plan/parse-input.ts'
import { documentedCalls, userDocuments } from './generate/documented-routes.ts'
import { publicInterface, readSnapshot } from './generate/public-interface.ts'

test('nothing that is public has changed or gone', () => {
  const [now, pinned] = [new Set(publicInterface()), readSnapshot()]
  expect(pinned.length).toBeGreaterThan(1000)
  expect(
    pinned.filter((line) => !now.has(line)),
    'If users gain by it, delete these lines from tools/generated/public-interface.txt, and add a step to the release notes',
  ).toEqual([])
})

test('every path of the API that the pages for users show exists', () => {
  const calls = documentedCalls()
  expect(calls.length).toBeGreaterThan(20)
  expect(calls.flatMap(({ file, call, endpoint }) => (endpoint ? [] : `${file}: ${call}`))).toEqual([])
})

const text = [...userDocuments.values()].join('\n')

test('every query in the pages for users has only known parameters', () => {
  const queries = [...text.matchAll(/`(\/[a-z-]+)\?(\w+)=\w*`/g)]
  expect(queries.length).toBeGreaterThan(1)
  for (const [query, end = '', name = ''] of queries) {
    const endpoint = listEndpoints().find(
      ({ method, path }) => method === 'GET' && path === `/api/clusters/:cluster${end}`,
    )
    expect(Object.keys(endpoint?.query?.shape ?? {}), query).toContain(name)
  }
})

test('every input of a runbook in the pages for users has only known fields', () => {
  const inCommands = text.matchAll(/^steward run ([a-z-]+)((?: \w+=\S+)+)/gm)
  const inScripts = text.matchAll(/runbook: ["']([a-z-]+)["'],\s+input: \{([^}]+)\}/g)
  const examples = [...inCommands, ...inScripts]
  expect(examples.length).toBeGreaterThan(2)
  for (const [example, runbook = '', fields = ''] of examples) {
    const input = Object.fromEntries(fields.matchAll(/([\w-]+)[=:]/g).map(([, name]) => [name, null]))
    expect(() => assertKnownFields(findRunbook(runbook) ?? expect.fail(runbook), input), example).not.toThrow()
  }
})
