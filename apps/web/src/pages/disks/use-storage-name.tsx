import { type ReactNode, useState } from 'react'
import { useStorages } from '../../cluster/index.ts'
import { useT } from '../../messages/index.ts'
import { translateRunMessage } from '../../runs/index.ts'
import { TextField } from '../../ui/index.ts'

/** The field for a new storage's name. It follows the suggestion until the user types; `name` is null while invalid. */
export function useStorageName(node: string, suggestion: string): { name: string | null; field: ReactNode } {
  const t = useT()
  const taken = useStorages().rows.flatMap((row) => (row.node === node ? row.storage : []))
  const [typed, setTyped] = useState<string | null>(null)
  const candidates = [suggestion, ...taken.map((_, index) => `${suggestion}${index + 2}`)]
  const text = typed ?? candidates.find((candidate) => !taken.includes(candidate)) ?? ''
  const name = /^[A-Za-z][\w.-]{0,38}[A-Za-z0-9]$/.test(text.trim()) ? text.trim() : null
  const field = (
    <TextField
      label={translateRunMessage(t, { key: 'disks.name' })}
      value={text}
      error={name === null && text.length > 1 ? translateRunMessage(t, { key: 'disks.name-rule' }) : undefined}
      ascii
      spellCheck={false}
      autoCapitalize="none"
      onChange={({ target }) => setTyped(target.value)}
    />
  )
  return { name, field }
}
