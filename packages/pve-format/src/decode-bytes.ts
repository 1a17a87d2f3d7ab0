/** PVE sends each byte of a file or of a command's output as one character. Bytes that are not UTF-8 stay as they are. */
export const decodeBytes = (text: string): string =>
  text.replaceAll(/[\u0080-\u00FF]+/g, (bytes) => {
    try {
      return decodeURIComponent(bytes.replaceAll(/./gs, (byte) => `%${byte.codePointAt(0)?.toString(16)}`))
    } catch {
      return bytes
    }
  })
