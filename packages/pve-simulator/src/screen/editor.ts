const csi = '\u001b['

type Options = {
  text: string
  save: (text: string) => Promise<void>
  rows: () => number
  write: (text: string) => void
  readKey: () => Promise<string>
}

/** A full-screen editor with nano's keys for saving and leaving. */
export async function runEditor({ text: original, save, rows, write, readKey }: Options): Promise<void> {
  let state = { text: original, cursor: 0 }
  let saved = original
  const draw = (footer: string) => {
    const before = state.text.slice(0, state.cursor).split('\n')
    const height = Math.max(1, rows() - 1)
    const top = Math.max(0, before.length - height)
    const lines = state.text.split('\n').slice(top, top + height)
    write(`${csi}2J${csi}H${lines.join('\r\n')}${csi}${height + 1}H${csi}7m${footer}${csi}0m`)
    write(`${csi}${before.length - top};${(before.at(-1)?.length ?? 0) + 1}H`)
  }
  write(`${csi}?1049h`)
  try {
    for (let key = ''; key !== '\u0018'; key = await readKey()) {
      if (key === '\u0013') await save((saved = state.text))
      state = applyKey(state, key)
      draw('^S Save  ^X Exit')
    }
    if (saved === state.text) return
    draw('Save the changes? Y/N')
    if ((await readKey()).toLowerCase() === 'y') await save(state.text)
  } finally {
    write(`${csi}?1049l`)
  }
}

type State = { text: string; cursor: number }

function applyKey({ text, cursor }: State, key: string): State {
  const startOf = (place: number) => text.slice(0, Math.max(0, place)).lastIndexOf('\n') + 1
  const endOf = (place: number) => `${text}\n\n`.indexOf('\n', place)
  const inLine = (start: number) => Math.min(start + cursor - startOf(cursor), endOf(start))
  const moves = new Map([
    [`${csi}A`, inLine(startOf(startOf(cursor) - 1))],
    [`${csi}B`, inLine(endOf(cursor) + 1)],
    [`${csi}C`, cursor + 1],
    [`${csi}D`, cursor - 1],
    [`${csi}H`, startOf(cursor)],
    [`${csi}F`, endOf(cursor)],
  ])
  const moved = moves.get(key)
  if (moved !== undefined) return { text, cursor: Math.max(0, Math.min(text.length, moved)) }
  if (key === '\u007f' && cursor > 0)
    return { text: text.slice(0, cursor - 1) + text.slice(cursor), cursor: cursor - 1 }
  const typed = key === '\r' ? '\n' : /\p{Cc}/u.test(key) ? '' : key
  return { text: text.slice(0, cursor) + typed + text.slice(cursor), cursor: cursor + typed.length }
}
