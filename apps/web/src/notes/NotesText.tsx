import { useMemo } from 'react'
import { renderNotes } from './markdown.tsx'

/** Renders notes as Markdown. The renderer is loaded on first use. */
export function NotesText({ text }: { text: string }) {
  const shown = useMemo(() => renderNotes(text), [text])
  return <div className="max-h-96 max-w-[74ch] overflow-y-auto text-sm wrap-anywhere">{shown}</div>
}
