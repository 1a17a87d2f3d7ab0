import { expect, test } from 'vitest'
import { outputLookupFor } from '../engine/record.ts'
import { containerCreate } from './container.ts'

test('only root@pam can enable features of a privileged container', () => {
  const needsRoot = (privileged: boolean, nesting: boolean) => {
    const input = {
      node: 'alder',
      from: 'file' as const,
      source: 'nas',
      file: 'nas:vztmpl/debian-13.tar.zst',
      name: 'dns',
      password: 'correct horse',
      keys: [],
      cores: 1,
      memory: 512,
      storage: 'nas',
      gib: 8,
      bridge: 'vmbr0',
      network: 'dhcp' as const,
      privileged,
      nesting,
      start: false,
    }
    const readings = { online: true, quorate: true, to: null, today: '2026-01-01', there: true }
    const step = containerCreate
      .steps(input, readings, outputLookupFor({ steps: [] }))
      .find(({ id }) => id === 'create')
    return step?.act?.kind === 'pve' && step.act.asRoot
  }
  expect([needsRoot(true, true), needsRoot(true, false), needsRoot(false, true)]).toEqual([true, false, false])
})
