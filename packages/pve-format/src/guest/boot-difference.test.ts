import { expect, test } from 'vitest'
import { findTemplateOf } from './boot-difference.ts'

const templateOf = (vmid: number) => ({ vmid, values: { template: '1', meta: `ctime=${vmid},rtime=1,uid=t${vmid}` } })

test('a clone with its own uid finds its template by the time of creation', () => {
  const templates = [templateOf(900), templateOf(901)]
  expect(findTemplateOf({ meta: 'ctime=901,rtime=2,uid=clone' }, templates)?.vmid).toBe(901)
  expect(findTemplateOf({ meta: 'rtime=2,uid=clone' }, [{ vmid: 900, values: { template: '1' } }])).toBeUndefined()
})
