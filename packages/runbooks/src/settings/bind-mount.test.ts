import { expect, test } from 'vitest'
import { disk } from '../testing/samples.ts'
import { combine, type Situation } from '../testing/situation.ts'
import { testCalls, testWarnings } from '../testing/step-tables.ts'
import { planIn } from '../testing/tables.ts'

const mount: Situation = { input: { vmid: 101, folder: '/srv/media', path: '/media' }, guest: { kind: 'lxc' } }
const call = (line: string) => [`PUT /nodes/alder/lxc/101/config ${line} digest`]

testCalls('guest-folder', mount, [
  ['it is read-only', { input: { readOnly: true } }, call('mp0=/srv/media,mp=/media,ro=1')],
  ['a volume has the first slot', { config: { mp0: `${disk},mp=/data` } }, call('mp1=/srv/media,mp=/media')],
  ['a pending volume has it', { pending: { mp0: `${disk},mp=/data` } }, call('mp1=/srv/media,mp=/media')],
])

testWarnings('guest-folder', mount, [
  ['it is a system directory', { input: { folder: '/etc/pve' } }, 'setting.system-folder'],
])

test('the suggested chown quotes the directory', async () => {
  const { plan } = await planIn('guest-folder', combine(mount, { input: { folder: '/srv /media' } }))
  expect(plan.checks.flatMap(({ command }) => command ?? [])).toEqual(["chown -R 100000:100000 '/srv /media'"])
})
