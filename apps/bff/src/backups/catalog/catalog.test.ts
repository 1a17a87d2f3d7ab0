import { isGoodBackupEntry } from '@steward/diagnostics'
import { expect, test } from 'vitest'
import { toGuestBackups } from './list-backups.ts'
import { clusterWideKey, createReadingStore, recordReading } from '../../pve/readers/reading-store.ts'
import { createBackupCatalog } from './catalog.ts'

test('only a finished backup with the storage’s current key is the newest good one', () => {
  const inputs = createReadingStore()
  const catalog = createBackupCatalog(inputs, {})
  const files = [{}, { encrypted: 'aa' }, { size: 1 }].map((fields, ctime) => ({
    volid: `pbs:backup/vm/101/${ctime}`,
    content: 'backup',
    format: 'pbs-vm',
    vmid: 101,
    size: 4096,
    ctime,
    ...fields,
  }))
  const reading = { readAt: 9, call: '' }
  const backups = toGuestBackups(files, { node: 'pve', storage: 'pbs', shared: true }, [])
  recordReading(inputs.newestBackups, 'pbs', { ...reading, value: catalog.setListing('pbs', backups) })
  function summaryWith(key: string) {
    const value = [{ storage: 'pbs', type: 'pbs', 'encryption-key': key }]
    recordReading(inputs.storageConfig, clusterWideKey, { ...reading, value })
    catalog.update({ guests: new Map(), tasks: new Map() })
    return inputs.newestBackups.read.get('pbs')?.value ?? []
  }

  expect(summaryWith('aa')).toEqual([{ vmid: 101, takenAt: 1 }])
  const replaced = summaryWith('bb')
  expect(replaced.filter(isGoodBackupEntry)).toEqual([{ vmid: 101, takenAt: 0 }])
  expect(replaced.flatMap(({ missingKey }) => missingKey ?? [])).toEqual([{ fingerprint: 'aa', count: 1 }])
  expect(catalog.decidingArchives(101)).toMatchObject([{ takenAt: 0, isGood: true }])
})
