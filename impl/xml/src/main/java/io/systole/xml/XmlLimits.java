package io.systole.xml;

/**
 * The size limits for a document from outside.
 *
 * @param maxBytes the maximum size of the document as UTF-8
 * @param maxDepth the maximum nesting depth of elements
 * @param maxAttributes the maximum number of attributes per element
 * @param maxElements the maximum number of elements in the document
 */
public record XmlLimits(int maxBytes, int maxDepth, int maxAttributes, int maxElements) {

  /** The limits for XML files, such as a stored CIB or a file that an administrator names. */
  public static final XmlLimits FILE = new XmlLimits(512 << 20, 256, 1024, 8_000_000);

  /** The limits for messages from other processes. */
  public static final XmlLimits MESSAGE = new XmlLimits(64 << 20, 256, 1024, 1_000_000);
}
