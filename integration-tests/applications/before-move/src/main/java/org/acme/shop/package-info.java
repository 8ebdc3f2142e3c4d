/** A service that was not written for the extension. */
package org.acme.shop;
