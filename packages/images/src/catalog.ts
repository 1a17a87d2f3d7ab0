import { almalinux10, almalinux10v2, almalinux9 } from './catalog/almalinux.ts'
import { alpine324, alpine325 } from './catalog/alpine.ts'
import { arch } from './catalog/arch.ts'
import { centos10, centos9 } from './catalog/centos.ts'
import { debian12, debian13 } from './catalog/debian.ts'
import { fedora44, fedora45 } from './catalog/fedora.ts'
import { flatcar } from './catalog/flatcar.ts'
import { leap160, leap161, tumbleweed } from './catalog/opensuse.ts'
import { rocky10, rocky9 } from './catalog/rocky.ts'
import { ubuntu2204, ubuntu2404, ubuntu2604 } from './catalog/ubuntu.ts'
import type { CloudImage } from './image.ts'

/** The cloud images on offer. The first is preselected. */
export const imageCatalog: readonly CloudImage[] = [
  debian13,
  ubuntu2404,
  ubuntu2604,
  ubuntu2204,
  debian12,
  fedora45,
  fedora44,
  rocky10,
  rocky9,
  almalinux10,
  almalinux10v2,
  almalinux9,
  centos10,
  centos9,
  leap161,
  leap160,
  tumbleweed,
  arch,
  alpine325,
  alpine324,
  flatcar,
]

export const findImage = (id: string): CloudImage | null => imageCatalog.find((image) => image.id === id) ?? null

/** Whether `storedImageName` has named this file: an image's ID, then a build number or the start of a checksum. */
export const isStoredImageName = (name: string): boolean =>
  imageCatalog.some(
    ({ id }) => name.startsWith(`${id}-`) && /^(\d{8}[\d._-]*|[\da-f]{12})\.qcow2$/.test(name.slice(id.length + 1)),
  )
