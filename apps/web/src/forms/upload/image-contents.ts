import { type ImportMetadata, parseAppliance } from '@steward/pve-format'
import { fieldsOf, type FormContext, type DiskImageDetails, isShown, type RunForm } from '@steward/runbooks/forms'
import { useQuery } from '@tanstack/react-query'
import { useMemo } from 'react'
import { pveQuery } from '../../api/index.ts'
import { useClusterId } from '../../cluster/index.ts'
import { recallImageContents } from './seen-images.ts'

/** The image that a form names, and the node that can read it. */
export type NamedImage = { node: string; storage: string; volid: string }

export function imageNamedByForm(form: RunForm, about: FormContext): NamedImage | null {
  for (const field of fieldsOf(form)) {
    const volid = about.typed[field.name]
    if (field.kind !== 'file' || typeof volid !== 'string' || volid === '' || !isShown(field, about)) continue
    const place = field.to(about)
    if (place) return { node: place.node, storage: place.storage, volid }
  }
  return null
}

/** The contents of an image as far as they are known. PVE reads appliances itself. */
export function useImageContents(image: NamedImage | null): DiskImageDetails | null {
  const cluster = useClusterId()
  const { node = '', storage = '', volid = '' } = image ?? {}
  const isAppliance = volid.endsWith('.ova')
  const { data } = useQuery({
    ...pveQuery(cluster, 'importMetadata', { node, storage }, { volume: volid }),
    enabled: isAppliance,
    staleTime: Infinity,
    retry: false,
  })
  return useMemo(() => {
    if (!isAppliance) return volid === '' ? null : recallImageContents(cluster, volid)
    return data ? insideOf(volid, data.data) : null
  }, [isAppliance, cluster, volid, data])
}

function insideOf(volid: string, metadata: ImportMetadata): DiskImageDetails {
  const { name, cores, memory, system, uefi, disks } = parseAppliance(volid, metadata)
  const bytes = disks.reduce((sum, disk) => sum + (disk.bytes ?? 0), 0)
  return { name, cores, memory, system, boots: uefi ? 'uefi' : null, bytes: bytes || null }
}
