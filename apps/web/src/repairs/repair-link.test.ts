import { catalogue } from '@steward/causes'
import { buildRepairs } from '@steward/causes/repairs'
import { rules } from '@steward/diagnostics'
import { expect, test } from 'vitest'
import { paths } from '../routes/index.ts'
import { repairLinkOf } from './repair-link.ts'

const routes = Object.values(paths).map((path) => {
  const { to } = (path as (...given: unknown[]) => { to: string })('lab', {}, {})
  return new RegExp(`^${to.replace('/{-$tab}', '(/[a-z]+)?').replaceAll(/\$\w+/g, '[^/]+')}$`)
})

test('every page that a rule or a cause links to exists, whatever its values are', () => {
  const builders = [...rules, ...catalogue].flatMap(({ repairs }) => (Array.isArray(repairs) ? repairs : []))
  const odd = '../a?b#c'
  const values = { upid: odd, run: 1, part: odd, master: odd }
  const pages = buildRepairs(builders, { node: odd, vmid: 101, storage: odd, values }).filter(
    (repair) => repair.kind === 'page',
  )
  const addresses = pages.map((page) => String(repairLinkOf(page, 'lab').to))
  expect(addresses).toContain('/c/lab/guests/101/hardware')
  expect(addresses.filter((address) => !routes.some((route) => route.test(address)))).toEqual([])
})
