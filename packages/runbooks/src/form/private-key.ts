/**
 * Markers of private keys: PEM (also from OpenSSH and SSH2), PuTTY's files, and the text with which every OpenSSH key
 * begins, for keys without their first line.
 */
const marks =
  /(BEGIN|END)\s+([A-Z0-9]+\s+)*PRIVATE\s+KEY|PuTTY-User-Key-File-\d|Private-(Lines|MAC|Hash)\s*:|b3BlbnNzaC1rZXktdjE/i

/** Finds a key anywhere in a text, also if an editor has added characters around its lines or between its letters. */
export const containsPrivateKey = (text: string): boolean =>
  marks.test(text.replaceAll(/[\0\u00AD\u200B-\u200D\uFEFF]/g, ''))
