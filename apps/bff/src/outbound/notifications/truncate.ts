import type { NotificationMessage } from './compose.ts'

/** When a message is too long, lines are first truncated down to this length. */
const minChars = 60

export const utf8Length = (text: string) => Buffer.byteLength(text)

/** Cuts between characters: half a character would make the text invalid. */
function cut(text: string, maxChars: number): string {
  const chars = Array.from(text)
  return chars.length <= maxChars ? text : `${chars.slice(0, maxChars - 1).join('')}…`
}

/**
 * Shortens a message to the limit of its service. The title, the link and the last line, which names the cluster, are
 * kept; omitted lines leave a mark.
 */
export function truncateMessageToFit(
  message: NotificationMessage,
  fits: (message: NotificationMessage) => boolean,
): NotificationMessage {
  let short = message
  while (!fits(short)) {
    const next = shorter(short)
    if (next === null) return short
    short = next
  }
  return short
}

function shorter(message: NotificationMessage): NotificationMessage | null {
  const { title, lines } = message
  const longest = Math.max(0, ...lines.map((line) => Array.from(line).length))
  if (longest > minChars) {
    const maxChars = Math.max(minChars, Math.floor(longest * 0.8))
    return { ...message, lines: lines.map((line) => cut(line, maxChars)) }
  }
  const shown = lines.slice(0, -1).filter((line) => line !== '…')
  if (shown.length > 0) return { ...message, lines: [...shown.slice(0, -1), '…', ...lines.slice(-1)] }
  if (lines.length > 0) return { ...message, lines: [] }
  const chars = Array.from(title).length
  return chars > minChars ? { ...message, title: cut(title, Math.max(minChars, Math.floor(chars * 0.8))) } : null
}
