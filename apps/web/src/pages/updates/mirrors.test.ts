import { expect, test } from 'vitest'
import { packageMirrors } from '@steward/images'
import { sourceFiles } from './mirrors.ts'

const textOf = (id: string, release: string, form: 'sources' | 'list') => {
  const mirror = packageMirrors.find((candidate) => candidate.id === id) ?? expect.fail(id)
  return sourceFiles(mirror, release, form).map(({ path, text }) => `${path}\n${text}`)
}

test('each release gets the suites of its Debian, in the form that is asked for', () => {
  expect(textOf('ustc', '8.4.1', 'list')).toEqual([
    `/etc/apt/sources.list
deb https://mirrors.ustc.edu.cn/debian bookworm main contrib non-free-firmware
deb https://mirrors.ustc.edu.cn/debian bookworm-updates main contrib non-free-firmware
deb https://mirrors.ustc.edu.cn/debian-security bookworm-security main contrib non-free-firmware`,
    `/etc/apt/sources.list.d/proxmox.list
deb https://mirrors.ustc.edu.cn/proxmox/debian/pve bookworm pve-no-subscription`,
  ])
  expect(textOf('aliyun', '9.2.11', 'sources')[1]).toBe(`/etc/apt/sources.list.d/proxmox.sources
Types: deb
URIs: http://download.proxmox.com/debian/pve
Suites: trixie
Components: pve-no-subscription
Signed-By: /usr/share/keyrings/proxmox-archive-keyring.gpg`)
})
